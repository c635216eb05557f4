// Rules for all scripts. Types are checked by tsc (types.mjs).
import js from '@eslint/js';

export default [
    js.configs.recommended,
    {
        languageOptions: {
            ecmaVersion: 2024,
            globals: Object.fromEntries(['AbortController', 'AbortSignal', 'Buffer', 'clearInterval', 'clearTimeout', 'console', 'fetch', 'performance',
                'process', 'setInterval', 'setTimeout', 'structuredClone', 'URL', 'URLSearchParams'].map((name) => [name, 'readonly'])),
        },
        rules: {
            'consistent-return': 'error',
            curly: ['error', 'multi-line'],
            eqeqeq: 'error',
            'no-shadow': 'error',
            'no-unused-vars': ['error', { varsIgnorePattern: '^_$', caughtErrors: 'none' }],
            'no-use-before-define': ['error', { functions: false }],
            'no-var': 'error',
            'object-shorthand': 'error',
            'prefer-const': 'error',
            'require-atomic-updates': 'off',
        },
    },
    {
        files: ['web/wallet/src/install/service-worker.js'],
        languageOptions: { globals: { caches: 'readonly', Request: 'readonly', self: 'readonly' } },
    },
    {
        // Truffle defines these globals.
        files: ['tests/e2e/truffle/**/*.js'],
        languageOptions: {
            sourceType: 'commonjs',
            globals: Object.fromEntries(['artifacts', 'assert', 'contract', 'it'].map((name) => [name, 'readonly'])),
        },
    },
];
