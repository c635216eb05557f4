// The objects that the wallet's API returns (see /openapi.json). Amounts are decimal strings.

export type Language = 'en' | 'ja';

export interface User {
    id: string;
    name: string;
    /** Empty for a colleague whose address is not verified. */
    email: string;
    emailVerified: boolean;
    role: 'user' | 'auditor' | 'admin';
    active: boolean;
    address: string;
    mergedInto: string;
    department: string;
    reading: string;
    /** A URL, or empty. */
    picture: string;
    /** On the last user of a page, the cursor of the next page. */
    next?: string;
}

export interface Me {
    person: User;
    balance: string;
    toGiveAway: string;
    paused: boolean;
    /** False if no node responds, so the balance may be out of date. */
    ledger: boolean;
    /** The language that the user has chosen, or empty. */
    language: Language | '';
    csrf: string;
    changes: number;
}

export interface Start {
    coin: { name: string; symbol: string; places: number };
    logIn: 'demo' | 'openid' | 'none';
    people: User[];
}

export interface Company {
    coinName: string;
    logo: string;
    color: string;
    timeZone: string;
    language: Language;
    leaverBalance: 'keep' | 'burn';
    leaverGraceDays: number;
    values: { id: string; name: string; nameJa: string }[];
}

export interface Page<T> {
    items: T[];
    /** The cursor of the next page, or empty. */
    next: string;
}

/** The result of a request that moves coins. */
export interface Payment {
    id: string;
    state: 'sending' | 'done' | 'failed' | 'proposed';
    failure: string;
}

export interface Entry {
    cursor: string;
    transaction: string;
    kind: string;
    type: 'transfer' | 'bonus' | 'mint' | 'burn';
    from: string;
    to: string;
    fromId: string;
    toId: string;
    fromPicture: string;
    toPicture: string;
    outgoing: boolean;
    amount: string;
    category: string;
    message: string;
    reversed: boolean;
    /** The ID of a bonus's post, or empty. */
    post: string;
    hidden: boolean;
    atMs: number;
}

export interface Reaction {
    emoji: string;
    count: number;
    amount: string;
    mine: boolean;
    names: string[];
}

export interface Post {
    id: string;
    from: User;
    to: User[];
    /** The amount for each recipient. */
    amount: string;
    value: string;
    message: string;
    atMs: number;
    transactions: string[];
    hidden: boolean;
    reversed: boolean;
    /** True if the caller has reported the post. */
    reported: boolean;
    reactions: Reaction[];
}

export interface Allowance {
    amount: string;
    interval: 'off' | 'weekly' | 'monthly';
    renewsMs: number;
}

export interface Reward {
    id: string;
    name: string;
    description: string;
    emoji: string;
    picture: string;
    price: string;
    /** Null if the stock is unlimited. */
    stock: number | null;
    active: boolean;
}

export interface Redemption extends Payment {
    reward: Pick<Reward, 'id' | 'name' | 'emoji'>;
    user: User;
    price: string;
    note: string;
    atMs: number;
    status: 'paying' | 'failed' | 'open' | 'fulfilled' | 'refunding' | 'refunded';
    reason: string;
}

export interface PaymentRequest {
    id: string;
    to: User;
    payer: User | null;
    amount: string;
    note: string;
    reusable: boolean;
    status: 'open' | 'paid' | 'canceled';
    reversed: boolean;
    timesPaid: number;
    atMs: number;
}

export interface Notification {
    id: string;
    type: string;
    text: string;
    /** The message of the thanks or payment, or empty. */
    message: string;
    link: string;
    actor: User | null;
    atMs: number;
    read: boolean;
}
