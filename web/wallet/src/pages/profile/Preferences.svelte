<!-- @component Chooses the language and the theme. -->
<script lang="ts">
    import { errorMessage, post } from '../../lib/api';
    import { toast } from '../../lib/feedback.svelte';
    import { language, LANGUAGES, showLanguage, t } from '../../lib/i18n.svelte';
    import { theme, THEME_CHOICES } from '../../lib/theme.svelte';
    import type { Language } from '../../lib/types';
    import Card from '../../ui/Card.svelte';
    import Choices from '../../ui/Choices.svelte';

    /** Changes the language of the pages, and that of the user's email and Slack messages. */
    function choose(next: Language) {
        showLanguage(next, true);
        post('/api/profile', { language: next }).catch((error: unknown) => toast(errorMessage(error), 'bad'));
    }
</script>

<Card title={t('settings.display')}>
    <div class="columns">
        <Choices label={t('settings.language')} options={LANGUAGES} bind:value={language, choose} />
        <Choices
            label={t('settings.theme')}
            options={THEME_CHOICES.map((value) => ({ value, label: t(`theme.${value}`) }))}
            bind:value={theme.choice}
        />
    </div>
</Card>
