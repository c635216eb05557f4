<script lang="ts">
    import { coins } from '../actions.svelte';
    import { t } from '../messages.svelte';
    import { badgeOf, type Line } from '../payroll';
    import Amount from './Amount.svelte';

    let { lines }: { lines: Line[] } = $props();
</script>

<table>
    <thead>
        <tr>
            <th scope="col">{t('line')}</th><th scope="col">{t('person')}</th><th scope="col">{t('amount')}</th>
            <th scope="col">{t('result')}</th>
        </tr>
    </thead>
    <tbody>
        {#each lines as line (`${line.line} ${line.person}`)}
            <tr>
                <td class="amount">{line.line || '–'}</td>
                <th scope="row">{line.name} <small class="muted">{line.email || '–'}</small></th>
                <td>
                    {#if line.state !== 'invalid' && line.line}<Amount value={line.amount} />{/if}
                    {#if line.summed > 1}<small>{t('summed', { count: line.summed })}</small>{/if}
                    {#if line.change}<small>{t(`change_${line.change}`, { amount: coins(line.previous) })}</small>{/if}
                </td>
                <td>
                    <span class={badgeOf(line.state)}>{t(`line_${line.state}`)}</span>
                    {#if line.conflict}<small class="problem">
                            {t('alreadyPaid', { amount: coins(line.paid) })}
                        </small>{/if}
                    <small>{line.problem}{line.failure}</small>
                </td>
            </tr>
        {/each}
    </tbody>
</table>
