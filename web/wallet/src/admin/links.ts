// The routes of the administration pages that show one item.
import { withQuery } from '../lib/api';

export const userLink = (id: string) => `#/admin/users/${encodeURIComponent(id)}`;
export const batchLink = (name: string) => withQuery('#/admin/payroll', { batch: name });
