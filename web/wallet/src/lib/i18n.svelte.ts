// Translates texts with i18next. A template that calls a translator is updated when the language changes.
import walletCatalogs from 'catalogs:../text';
import i18next from 'i18next';
import type { en } from '../text/en';
import type { Language } from './types';

/** The keys of a namespace. The plural forms `key_one` and `key_other` are both used as `key`. */
export type Key<Texts> = { [K in keyof Texts]: K extends `${infer Stem}_${'one' | 'other'}` ? Stem : K }[keyof Texts] &
    string;
/** The translation of English texts. It needs the plural form `_other`, and has the others that its language uses. */
export type Translation<Texts> = Record<Exclude<keyof Texts, `${string}_one`>, string> &
    Record<`${string}_${Intl.LDMLPluralRule}`, string>;

/** The languages that have a catalog, each with its own name for itself. */
export const LANGUAGES = Object.entries(walletCatalogs).map(([code, texts]) => ({
    value: code,
    label: texts['language.name'] ?? code,
    lang: code,
}));

const STORAGE_KEY = 'language';
const asLanguage = (tag: string | null | undefined) =>
    LANGUAGES.find(({ value }) => tag?.split('-')[0] === value)?.value;

/** Returns the language that the user has chosen in this browser, if any. */
export const chosenLanguage = () => asLanguage(localStorage.getItem(STORAGE_KEY));
/** Returns the browser's language if the wallet offers it. */
export const browserLanguage = () => asLanguage(navigator.language);

let current = $state<Language>(chosenLanguage() ?? browserLanguage() ?? 'en');

export const language = () => current;

/** Shows the pages in a language. With `remember`, this browser keeps the choice. */
export function showLanguage(next: Language, remember = false) {
    current = next;
    if (remember) {
        localStorage.setItem(STORAGE_KEY, next);
    }
}

void i18next.init({
    resources: {},
    fallbackLng: 'en',
    initAsync: false,
    keySeparator: false,
    nsSeparator: false,
    // Svelte escapes all text.
    interpolation: { escapeValue: false },
});

/** Registers the catalogs of a namespace, and returns the function that translates its keys. */
export function translator<Texts extends Record<string, string>>(
    namespace: string,
    catalogs: Record<Language, object>,
) {
    for (const [code, texts] of Object.entries(catalogs)) {
        i18next.addResourceBundle(code, namespace, texts);
    }
    return (key: Key<Texts>, values: Record<string, string | number> = {}): string =>
        i18next.t(key as string, {
            ns: namespace,
            lng: current,
            replace: values,
            ...(typeof values.count === 'number' ? { count: values.count } : {}),
        });
}

export const t = translator<typeof en>('wallet', walletCatalogs);
export type TextKey = Key<typeof en>;
