<!-- @component A reward's picture, or else its emoji. It fills its parent, whose font size is that of the emoji. -->
<script lang="ts">
    let { reward }: { reward: { emoji: string; picture?: string } } = $props();
</script>

<span aria-hidden="true">
    {#if reward.picture}<img src={reward.picture} alt="" loading="lazy" />{:else}{reward.emoji || '🎁'}{/if}
</span>

<style>
    span {
        position: relative;
        display: grid;
        place-items: center;
        width: 100%;
        height: 100%;
        border-radius: var(--radius);
        background: var(--sunken);
        font-family: var(--font-emoji);
        overflow: hidden;
    }
    img {
        position: absolute;
        width: 100%;
        height: 100%;
        object-fit: cover;
    }
</style>
