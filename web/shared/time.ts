// Converts and formats block times. A block's timestamp is in seconds, optionally with `timestampNanos`, or in
// nanoseconds on a chain migrated from GoQuorum.
const NANOS_FROM = 10n ** 14n; // Larger timestamps are nanoseconds; as seconds they would be three million years away.
const LATEST_DATE = 8.64e15;

interface Timed {
    timestamp: string;
    timestampNanos?: string;
}

/** Returns a block's time in milliseconds since 1970, or null if it has none, as in many genesis blocks. */
export function timeOf({ timestamp, timestampNanos }: Timed): number | null {
    const value = BigInt(timestampNanos ?? timestamp);
    if (value === 0n) return null;
    const time = Number(timestampNanos || value > NANOS_FROM ? value / 1_000_000n : value * 1000n);
    return time <= LATEST_DATE ? time : null;
}

const UNITS: [Intl.RelativeTimeFormatUnit, number][] = [
    ['day', 86_400],
    ['hour', 3_600],
    ['minute', 60],
    ['second', 1],
];
const PAST = { en: new Intl.RelativeTimeFormat('en'), ja: new Intl.RelativeTimeFormat('ja') };
const NOW = { en: 'just now', ja: 'たった今' };
export type Language = keyof typeof PAST;

export function ago(time: number, now: number, language: Language = 'en'): string {
    const seconds = Math.floor((now - time) / 1000);
    for (const [unit, length] of UNITS) {
        const count = Math.floor(seconds / length);
        if (count >= 1) return PAST[language].format(-count, unit);
    }
    return NOW[language];
}

const FULL = new Intl.DateTimeFormat(undefined, {
    year: 'numeric',
    month: 'short',
    day: 'numeric',
    hour: '2-digit',
    minute: '2-digit',
    second: '2-digit',
    fractionalSecondDigits: 3,
    timeZoneName: 'short',
});
export const fullTime = (time: number) => FULL.format(time);

const CLOCK = new Intl.DateTimeFormat(undefined, { hour: '2-digit', minute: '2-digit' });
export const clockTime = (time: number) => CLOCK.format(time);

const SECONDS = new Intl.DateTimeFormat(undefined, { hour: '2-digit', minute: '2-digit', second: '2-digit' });
export const clockSeconds = (time: number) => SECONDS.format(time);
