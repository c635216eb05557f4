// The type of an icon. Importing it from @lucide/svelte would make the type checker read every icon of that package.
import type { Component } from 'svelte';

export type IconComponent = Component<{ size?: number }>;
