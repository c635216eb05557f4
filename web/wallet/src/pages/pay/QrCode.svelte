<!-- @component A QR code. It is black on white in both themes, because many scanners need that. -->
<script lang="ts">
    let { text, label }: { text: string; label: string } = $props();

    /** The QR code standard asks for a white margin of four modules. */
    const MARGIN = 4;

    async function draw(content: string) {
        const { encode } = await import('uqr');
        const { size, data } = encode(content, { ecc: 'M', border: MARGIN });
        const squares = data.flatMap((row, y) => row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : '')));
        return { size, path: squares.join('') };
    }
</script>

<div>
    {#await draw(text) then { size, path }}
        <svg viewBox="0 0 {size} {size}" role="img" aria-label={label} shape-rendering="crispEdges">
            <path d={path} />
        </svg>
    {/await}
</div>

<style>
    div {
        width: 14rem;
        height: 14rem;
        margin-inline: auto;
        border: 1px solid var(--border);
        border-radius: var(--radius-lg);
        background: #fff;
        forced-color-adjust: none;
    }
</style>
