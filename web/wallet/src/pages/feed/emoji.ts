// The emoji that the API accepts as reactions.
import { t } from '../../lib/i18n.svelte';

const NAMES = { '👏': 'clap', '❤️': 'love', '🎉': 'celebrate', '🙌': 'cheer', '😄': 'smile', '💡': 'idea' } as const;

export const EMOJI = Object.keys(NAMES);
/** Every post offers this reaction with a single tap. */
export const DEFAULT_EMOJI = '👏';

export const emojiName = (emoji: string) => (emoji in NAMES ? t(`emoji.${NAMES[emoji as keyof typeof NAMES]}`) : emoji);
