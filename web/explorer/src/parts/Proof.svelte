<script lang="ts">
    import { formatInteger } from '../../../shared/numbers';
    import { Loaded } from '../loaded.svelte';
    import { availabilityOf, downloadProof, readAvailability, type ProofRequest } from '../node/proofs';
    import { messageOf } from '../node/rpc';
    import type { Hex } from '../node/types';

    const POLL_INTERVAL_MS = 2_000;

    let { subject }: { subject: { transaction: Hex; block: number } | { account: Hex; isToken: boolean } } = $props();
    let holder = $state('');
    let mappingSlot = $state('0');
    let savedBlock = $state<number | null>(null);
    let problem = $state('');

    const availability = new Loaded(() => readAvailability('block' in subject ? subject.block : 0));
    const isSettled = $derived(availability.value === 'ready' || availability.value === 'notServed');

    $effect(() => {
        if (isSettled) {
            return undefined;
        }
        const timer = setInterval(availability.load, POLL_INTERVAL_MS);
        return () => clearInterval(timer);
    });
    void availability.load();

    async function download(wanted: ProofRequest) {
        [savedBlock, problem] = [null, ''];
        try {
            savedBlock = await downloadProof(wanted);
        } catch (error) {
            // The node can have restarted, or a balancer can have chosen a node that has an older checkpoint.
            const known = availabilityOf(error);
            availability.value = known ?? availability.value;
            problem = known ? '' : messageOf(error);
        }
    }

    function downloadTokenBalance(event: SubmitEvent, token: Hex) {
        event.preventDefault();
        if (!/^0x[0-9a-f]{40}$/i.test(holder.trim())) {
            [savedBlock, problem] = [null, 'The holder must be an address: 0x and 40 hexadecimal digits.'];
        } else if (!/^\d{1,15}$/.test(mappingSlot.trim())) {
            [savedBlock, problem] = [null, 'The mapping slot must be a whole number with at most 15 digits.'];
        } else {
            void download({ account: holder.trim().toLowerCase(), token, mappingSlot: Number(mappingSlot) });
        }
    }
</script>

<section class="panel proof">
    <h2>Proof</h2>
    <p class="empty" role="status">
        {#if availability.value === 'notSetUp'}
            Attestation is not set up, or this node has received no checkpoint since it started. The operator publishes
            checkpoints with <code>otento archive --attest</code>.
        {:else if availability.value === 'notServed'}
            This node does not serve proofs. Check that <code>--http.api</code> includes <code>otento</code>.
        {:else if availability.value === 'notAttestedYet'}
            This block is not attested yet. The proof appears here when the witnesses have signed the next checkpoint.
        {:else if savedBlock !== null}
            The proof for block {formatInteger(savedBlock)} was downloaded.
        {:else if availability.value === 'ready'}
            {'transaction' in subject
                ? 'A proof shows that this transaction and its result are part of the history that the witnesses signed.'
                : 'A proof shows the balance at the newest attested block, which can be older than the newest block.'}
        {:else}{availability.problem}{/if}
    </p>
    {#if availability.value === 'ready'}
        {#if 'transaction' in subject}
            <button type="button" onclick={() => download({ transaction: subject.transaction })}>
                Download the proof
            </button>
        {:else}
            <button type="button" onclick={() => download({ account: subject.account })}>
                Download the proof of the ETH balance
            </button>
            {#if subject.isToken}
                <form onsubmit={(event) => downloadTokenBalance(event, subject.account)}>
                    <label class="field">
                        Token holder
                        <input type="text" spellcheck="false" placeholder="0x…" bind:value={holder} />
                    </label>
                    <label class="field">
                        Storage slot of the balance mapping (0 for OpenZeppelin’s ERC20)
                        <input type="text" inputmode="numeric" bind:value={mappingSlot} />
                    </label>
                    <button>Download the proof of the token balance</button>
                </form>
            {/if}
        {/if}
        {#if problem}<p class="problem" role="alert">{problem}</p>{/if}
        <p class="empty">
            To check a proof offline, <a href="./verifier.html" download="otento-verifier.html">
                download the verifier
            </a>
            and open it with the proof and the ledger’s policy file. An auditor should take the verifier from an Otento release
            instead, because the operator of this node could change it.
        </p>
    {/if}
</section>
