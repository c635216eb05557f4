// Translates the texts of the administration pages.
import { translator } from '../../lib/i18n.svelte';
import { en } from './en';
import { ja } from './ja';

export const t = translator('admin', en, ja);
export { t as sharedText } from '../../lib/i18n.svelte';
