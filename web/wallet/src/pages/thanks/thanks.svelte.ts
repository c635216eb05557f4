// Opens the form for giving thanks from any page, and finds the colleagues that it suggests.
import { get } from '../../lib/api';
import type { Page, Post, User } from '../../lib/types';

const SUGGESTIONS_MAX = 6;
const POSTS_READ = 12;

export const thanks = $state({ open: false, to: [] as User[] });

export function openThanks(to: User[] = []) {
    [thanks.open, thanks.to] = [true, to];
}

/** Returns the colleagues in the user's recent posts, then those in their department's posts, and then any others. */
export async function suggestColleagues(userId: string) {
    const inPosts = async (filter: string) =>
        (await get<Page<Post>>('/api/posts', { filter, limit: POSTS_READ })).items.flatMap((post) => [
            post.from,
            ...post.to,
        ]);
    const found = new Map<string, User>();
    for (const source of [() => inPosts('me'), () => inPosts('department'), () => get<User[]>('/api/users')]) {
        for (const user of await source()) {
            if (user.id && user.id !== userId && user.active) {
                found.set(user.id, user);
            }
        }
        if (found.size >= SUGGESTIONS_MAX) {
            break;
        }
    }
    return [...found.values()].slice(0, SUGGESTIONS_MAX);
}
