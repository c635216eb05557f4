// Reads the files that the user picks or drops.
import { checkSize, decodeFile } from './check/encoding';
import { Rejection } from './check/rejection';

export type Role = 'proof' | 'policy';

/** A proof or policy as the user gave it. `fileName` is null for pasted text. */
export interface Input {
    fileName: string | null;
    text: string;
    /** Why the file could not be read. The text is then empty. */
    rejection: Rejection | null;
}

export async function readInput(file: File): Promise<Input> {
    try {
        checkSize(file.size);
        return { fileName: file.name, text: decodeFile(new Uint8Array(await file.arrayBuffer())), rejection: null };
    } catch (error) {
        const rejection = error instanceof Rejection ? error : new Rejection('file_unreadable');
        return { fileName: file.name, text: '', rejection };
    }
}

/** Decides whether a dropped file is the proof or the policy. */
export const roleOf = ({ fileName, text }: Input): Role =>
    text.startsWith('c2sp.org/') || fileName?.includes('.tlog-proof') ? 'proof' : 'policy';
