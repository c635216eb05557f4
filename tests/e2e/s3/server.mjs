// Runs the third-party S3 server s3rver, with S3's atomic writes added: a reader gets the complete old or new object.
// Unmodified, s3rver overwrites a file while clients are reading it.
import { createHash } from 'node:crypto';
import { mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname } from 'node:path';

const require = createRequire(import.meta.url);
const S3rver = require('s3rver');
const S3Error = require('s3rver/lib/models/error');

/**
 * Checks an upload as S3's PutObject does, because s3rver ignores checksums. A bucket with Object Lock retention requires a
 * checksum. S3 also accepts the x-amz-checksum-* headers, which Otento does not send.
 */
function checkUpload(headers, content, objectLock) {
    const given = headers['content-md5'];
    if (given === undefined) {
        if (!objectLock) return;
        throw new S3Error('InvalidRequest',
            'Content-MD5 OR x-amz-checksum- HTTP header is required for Put Object requests with Object Lock parameters');
    }
    if (!/^[A-Za-z0-9+/]{22}==$/.test(given)) {
        throw new S3Error('InvalidDigest', 'The Content-MD5 you specified is not valid.');
    }
    if (given !== createHash('md5').update(content).digest('base64')) {
        throw new S3Error('BadDigest', 'The Content-MD5 you specified did not match what we received.');
    }
}

export function objectStore({ objectLock = false, ...options }) {
    const server = new S3rver({ address: '127.0.0.1', port: 0, silent: true, ...options });
    const { store } = server;
    let last = Promise.resolve();
    const inTurn = (work) => {
        const mine = last.then(work);
        last = mine.catch(() => {});
        return mine;
    };
    for (const name of ['getObject', 'listObjects', 'existsObject', 'copyObject', 'deleteObject']) {
        const usual = store[name].bind(store);
        store[name] = (...given) => inTurn(() => usual(...given));
    }
    store.putObject = async (object) => {
        const parts = [];
        for await (const part of object.content) parts.push(part);  // Throws if the client disconnects early.
        const content = Buffer.concat(parts);
        checkUpload(object.content.headers, content, objectLock);
        const md5 = createHash('md5').update(content).digest('hex');
        const path = store.getResourcePath(object.bucket, object.key, 'object');
        return inTurn(async () => {
            mkdirSync(dirname(path), { recursive: true });
            writeFileSync(`${path}.new`, content);
            renameSync(`${path}.new`, path);
            await store.putMetadata(object.bucket, object.key, object.metadata, md5);
            return { size: content.length, md5 };
        });
    };
    return server;
}
