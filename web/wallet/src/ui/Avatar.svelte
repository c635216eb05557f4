<!-- @component A user's picture, or their initials on a color that their ID selects. Screen readers skip it. -->
<script lang="ts">
    let { user, size = 40 }: { user: { id: string; name: string; picture?: string }; size?: number } = $props();

    const HUES = [15, 40, 95, 150, 180, 205, 235, 270, 325];
    const CJK = /^[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}]/u;

    const initials = $derived.by(() => {
        const letters = user.name.split(/\s+/).flatMap((word) => word.match(/[\p{L}\p{N}]/u) ?? []);
        const [first = '?'] = letters;
        return CJK.test(first) || letters.length < 2 ? first : `${first}${letters.at(-1)}`;
    });
    const hash = $derived([...user.id].reduce((sum, letter) => (sum * 31 + letter.charCodeAt(0)) % 9973, 0));
    let brokenPicture = $state('');
</script>

<span class="avatar" style:--size="{size / 16}rem" style:--hue={HUES[hash % HUES.length]} aria-hidden="true">
    {#if user.picture && user.picture !== brokenPicture}
        <img src={user.picture} alt="" loading="lazy" onerror={() => (brokenPicture = user.picture ?? '')} />
    {:else}
        <span data-initials={initials.toUpperCase()}></span>
    {/if}
</span>

<style>
    .avatar {
        display: inline-grid;
        flex: none;
        place-items: center;
        width: var(--size);
        height: var(--size);
        border-radius: 50%;
        background: light-dark(hsl(var(--hue) 65% 89%), hsl(var(--hue) 30% 25%));
        color: light-dark(hsl(var(--hue) 60% 23%), hsl(var(--hue) 70% 86%));
        font-size: calc(var(--size) * 0.38);
        font-weight: 600;
        line-height: 1;
        white-space: nowrap;
        overflow: hidden;
    }
    /* Generated content stays out of copied text and of the browser's search. */
    [data-initials]::before {
        content: attr(data-initials);
    }
    img {
        width: var(--size);
        height: var(--size);
        object-fit: cover;
    }
</style>
