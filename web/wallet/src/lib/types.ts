// The pages' names for the objects that the wallet's API returns. Amounts are decimal strings.
export type * from './api.generated';
export type { Person as User } from './api.generated';

/** A language code, such as en. */
export type Language = string;

export interface Page<T> {
    items: T[];
    /** The cursor of the next page, or empty. */
    next: string;
}
