// Scales a picture down until the API accepts it.
import { t } from './i18n.svelte';

const BYTES_MAX = 45_000;
const BASE64_LENGTH_MAX = (BYTES_MAX / 3) * 4;
const QUALITY = 0.85;
const SHRINK_FACTOR = 0.8;

/**
 * Returns a data URL of the picture in `file`, at most `size` pixels wide and high and 45,000 bytes long. With `square`,
 * it cuts out the middle. Drawing the picture also removes its metadata, such as the location.
 */
export async function scalePicture(file: Blob, size: number, square: boolean) {
    const image = await createImageBitmap(file).catch(() => {
        throw new Error(t('picture.unreadable'));
    });
    const side = Math.min(image.width, image.height);
    const [width, height] = square ? [side, side] : [image.width, image.height];
    const [left, top] = [(image.width - width) / 2, (image.height - height) / 2];
    const canvas = document.createElement('canvas');
    for (let scale = Math.min(1, size / Math.max(width, height)); ; scale *= SHRINK_FACTOR) {
        canvas.width = Math.max(1, Math.round(width * scale));
        canvas.height = Math.max(1, Math.round(height * scale));
        const context = canvas.getContext('2d') as CanvasRenderingContext2D;
        context.imageSmoothingQuality = 'high';
        context.drawImage(image, left, top, width, height, 0, 0, canvas.width, canvas.height);
        // A browser that cannot write WebP writes PNG, which also keeps transparency.
        const url = canvas.toDataURL('image/webp', QUALITY);
        if (base64Of(url).length <= BASE64_LENGTH_MAX) {
            return url;
        }
    }
}

export const base64Of = (dataUrl: string) => dataUrl.slice(dataUrl.indexOf(',') + 1);
