// Decodes files, base64 and decimal numbers.
import { Rejection } from './rejection';

/** The largest proof or policy file that the page reads. */
export const FILE_BYTES_MAX = 16 * 1024 * 1024;
const UINT64_MAX = 2n ** 64n - 1n;

export function checkSize(bytes: number): void {
    if (bytes > FILE_BYTES_MAX) {
        throw new Rejection('file_too_large', { limit: FILE_BYTES_MAX / 1024 / 1024 });
    }
}

/** Returns the text of a file in UTF-8, or in UTF-16 with a byte order mark, which Windows PowerShell writes. */
export function decodeFile(bytes: Uint8Array): string {
    const mark = ((bytes[0] ?? 0) << 8) | (bytes[1] ?? 0);
    const encoding = mark === 0xfffe ? 'utf-16le' : mark === 0xfeff ? 'utf-16be' : 'utf-8';
    try {
        return new TextDecoder(encoding, { fatal: true }).decode(bytes);
    } catch {
        throw new Rejection('file_encoding');
    }
}

/**
 * Splits text into lines, without the byte order mark, carriage returns and final blank lines that editors add.
 * This cannot make an altered proof valid, because signatures are checked against the resulting lines.
 */
export function linesOf(text: string): string[] {
    checkSize(text.length);
    return text
        .replace(/^\ufeff/, '')
        .trimEnd()
        .split(/\r?\n/);
}

export const utf8 = (text: string) => new TextEncoder().encode(text);

/** Decodes canonical base64 (RFC 4648, section 4). Returns null for any other text. */
export function fromBase64(text: string): Uint8Array | null {
    let binary: string;
    try {
        binary = atob(text);
    } catch {
        return null;
    }
    if (btoa(binary) !== text) {
        return null;
    }
    const bytes = new Uint8Array(binary.length);
    for (let i = 0; i < binary.length; i++) {
        bytes[i] = binary.charCodeAt(i);
    }
    return bytes;
}

/** Decodes a 64-bit decimal number without leading zeros. Returns null for any other text. */
export function fromDecimal(text: string): bigint | null {
    return /^(0|[1-9]\d{0,19})$/.test(text) && BigInt(text) <= UINT64_MAX ? BigInt(text) : null;
}
