<!-- @component Shows how long ago something happened, with the exact time as a tooltip. -->
<script lang="ts" module>
    const TICK_MS = 30_000;
    let nowMs = $state(Date.now());
    setInterval(() => (nowMs = Date.now()), TICK_MS);
</script>

<script lang="ts">
    import { formatAgo, formatDateTime } from '../lib/format';

    let { ms }: { ms: number } = $props();
</script>

<time datetime={new Date(ms).toISOString()} title={formatDateTime(ms)}>{formatAgo(ms, nowMs)}</time>
