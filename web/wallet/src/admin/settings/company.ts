// Stores the company's settings.
import { post } from '../../lib/api';
import { toast } from '../../lib/feedback.svelte';
import { wallet } from '../../lib/state.svelte';
import type { Company } from '../../lib/types';
import { reportChange } from '../changes.svelte';
import { sharedText } from '../text';

/** Stores the given fields, and applies the new settings to this browser's pages at once. */
export async function saveCompany(fields: object) {
    if (Object.keys(fields).length > 0) {
        wallet.company = await post<Company>('/api/admin/company', fields);
        reportChange();
    }
    toast(sharedText('state.saved'));
}
