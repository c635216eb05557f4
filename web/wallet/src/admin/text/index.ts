// Translates the texts of the administration pages.
import catalogs from 'catalogs:.';
import { translator } from '../../lib/i18n.svelte';
import type { en } from './en';

export const t = translator<typeof en>('admin', catalogs);
export { t as sharedText } from '../../lib/i18n.svelte';
