<script lang="ts">
    import { onMount, untrack } from 'svelte';
    import { endAdding, type Addition } from '../adding.svelte';
    import { saveAbi } from '../abi/saved.svelte';
    import { readAbi, type Found } from '../abi/read';
    import { messageOf } from '../node/rpc';
    import { tokenAt } from '../node/token';
    import { plural } from '../../../shared/numbers';
    import { printable, shorten } from '../../../shared/plain';

    const props: { addition: Addition } = $props();
    const addition = untrack(() => props.addition); // Keep this value even after the page moves on to the next dialog.

    const LARGEST = 50_000_000;
    let dialog: HTMLDialogElement | undefined;
    let tokenName = ''; // A token's own name is a better default than the artifact's.
    let waiting = $state.raw(addition.files);
    let text = $state('');
    let name = $state('');
    let address = $state(addition.address ?? '');
    let everywhere = $state(addition.address === null);
    let found = $state.raw<Found | null>(null);
    let problem = $state('');

    onMount(async () => {
        dialog?.showModal();
        tokenName = addition.address ? ((await tokenAt(addition.address).catch(() => null))?.name ?? '') : '';
        await nextFile();
    });

    function read(written: string, fileName = '') {
        [found, problem] = [null, ''];
        try {
            found = readAbi(written, fileName);
            name = (tokenName || found.name).slice(0, 100);
            if (found.address && !addition.address) [address, everywhere] = [found.address, false];
        } catch (error) {
            problem = `${fileName ? `${printable(fileName)}: ` : ''}${messageOf(error)}`;
        }
    }

    function choose(event: Event & { currentTarget: HTMLInputElement }) {
        waiting = [...(event.currentTarget.files ?? [])];
        void nextFile();
    }

    async function nextFile() {
        const [file, ...others] = waiting;
        waiting = others;
        if (!file) return;
        [found, problem] = [null, ''];
        [address, everywhere] = [addition.address ?? '', addition.address === null];
        if (file.size > LARGEST) problem = `${printable(file.name)} is too large for an ABI.`;
        else read(await file.text().catch(() => ''), file.name);
    }

    async function submit(event: SubmitEvent) {
        event.preventDefault();
        if (!found) {
            problem ||= 'Choose a file or paste an ABI first.';
            return;
        }
        const target = address.trim().toLowerCase();
        if (!everywhere && !/^0x[0-9a-f]{40}$/.test(target)) {
            problem = 'Write the address of the contract: 0x and 40 hexadecimal digits.';
            return;
        }
        try {
            const { abi, methods } = found;
            saveAbi({ name: name.trim() || 'Contract', address: everywhere ? null : target, abi, methods });
        } catch (error) {
            problem = messageOf(error);
            return;
        }
        if (waiting.length > 0) await nextFile();
        else close();
    }

    function close() {
        dialog?.close();
        endAdding(addition);
    }
</script>

<dialog
    bind:this={dialog}
    oncancel={(event) => {
        if (event.target === dialog) close();
    }}
    onclose={close}
    aria-labelledby="abi-title"
>
    <form onsubmit={submit} novalidate>
        <h2 id="abi-title">Add an ABI</h2>
        <p class="muted">
            Choose a JSON ABI or an artifact from Hardhat, Foundry or Truffle. It is saved only in this browser.
        </p>
        <div class="field">
            <label for="abi-file">File</label>
            <input id="abi-file" type="file" accept=".json,.abi,.txt" onchange={choose} />
        </div>
        {#if !found}
            <div class="field">
                <label for="abi-text">Or paste it</label>
                <textarea
                    id="abi-text"
                    rows="5"
                    spellcheck="false"
                    placeholder={'[{"type":"function","name":…'}
                    bind:value={text}
                    oninput={() => {
                        if (text.trim()) read(text);
                        else problem = '';
                    }}></textarea>
            </div>
        {:else}
            <p class="summary">
                {plural(found.functions, 'function')} and {plural(found.events, 'event')}{#if found.skipped > 0};
                    {plural(found.skipped, 'entry', 'entries')} skipped as invalid{/if}.
            </p>
            <div class="field">
                <label for="abi-name">Name</label>
                <input id="abi-name" type="text" maxlength="100" autocomplete="off" bind:value={name} />
            </div>
            <fieldset>
                <legend>Use it for</legend>
                <label>
                    <input type="radio" bind:group={everywhere} value={false} />
                    {addition.address ? `this contract, ${shorten(addition.address)}` : 'one contract'}
                </label>
                <label><input type="radio" bind:group={everywhere} value={true} /> every matching contract</label>
            </fieldset>
            {#if !everywhere && !addition.address}
                <div class="field">
                    <label for="abi-address">Contract address</label>
                    <input
                        id="abi-address"
                        type="text"
                        class="mono"
                        placeholder="0x…"
                        autocomplete="off"
                        spellcheck="false"
                        bind:value={address}
                    />
                </div>
            {/if}
        {/if}
        <p class="problem" role="alert">{problem}</p>
        <div class="buttons">
            <button type="submit" class="main">Save</button>
            {#if waiting.length > 0}<button type="button" onclick={nextFile}>Skip</button>{/if}
            <button type="button" onclick={close}>Cancel</button>
        </div>
    </form>
</dialog>
