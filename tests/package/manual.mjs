// Checks that the man page and the bash completion have every subcommand and flag of --help, with the same text.
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { check, parseOptions } from '../e2e/support/lib.mjs';
import { independentStep, suite } from '../e2e/support/suite.mjs';
import { sh } from './machine.mjs';

const options = parseOptions({});
const manual = join(dirname(dirname(options.otento)), 'manual');

/** Returns the subcommands and flags that the help of `command` lists, each as {head, text}. */
function entries(...command) {
    const found = [];
    for (const line of sh(options.otento, 'help', ...command).split('\n')) {
        const [, head, text] = /^ {2}(\S.*?)(?: {2,}(.*))?$/.exec(line) ?? [];
        if (head) found.push({ head, text: text ?? '' });
        else if (line.startsWith(' '.repeat(32)) && found.length) {
            found.at(-1).text = `${found.at(-1).text} ${line.trim()}`.trim();
        }
    }
    return found;
}

const flagsOf = (list) => list.flatMap(({ head }) => head.match(/--[^ ,]+/g) ?? []);

/** Returns the completions that bash offers after these arguments. */
function offered(...words) {
    const script = `source "$0"; COMP_WORDS=(otento "$@"); COMP_CWORD=$#; _otento; printf '%s\\n' "\${COMPREPLY[@]}"`;
    return sh('bash', '-c', script, join(manual, 'otento.bash'), ...words).split('\n').filter(Boolean);
}

const same = (a, b, text) => check([...new Set(a)].sort().join(' ') === [...new Set(b)].sort().join(' '),
    `${text}: ${a} and ${b}`);

const page = readFileSync(join(manual, 'otento.1'), 'utf8').replace(/\\-/g, '-').replace(/\\e/g, '\\').replace(/\\&/g, '');
const inPage = ({ head, text }) => check(page.includes(`\n.TP\n\\fB${head}\\fR\n${text}\n`),
    `the page has ${head}: ${text}`);

await suite('the man page and the bash completion', () => {
    const all = entries();
    check(all.length > 100, `the help lists more than 100 entries: ${all.length}`);

    independentStep('the man page has every top-level entry of the help', () => {
        all.forEach(inPage);
    });

    let subcommands;
    independentStep("bash completes the subcommands and the node's flags", () => {
        subcommands = all.filter(({ head }) => !head.startsWith('--')).map(({ head }) => head.match(/^[a-z]+( [a-z]+)?/)[0].split(' '));
        same(offered(''), subcommands.map(([name]) => name), 'subcommands');
        same(offered('--'), flagsOf(all), 'flags of the node');
    });

    independentStep('the man page and bash have the flags of every subcommand', () => {
        for (const words of subcommands) {
            const own = entries(...words);
            own.forEach(inPage);
            const takesAll = sh(options.otento, 'help', ...words).includes("The flags of 'otento' are also accepted");
            same(offered(...words, '--'), [...flagsOf(own), ...takesAll ? flagsOf(all) : []],
                `flags of ${words.join(' ')}`);
        }
    });

    independentStep("bash does not treat a flag's value as a subcommand", () => {
        same(offered('--datadir', 'import', 'account', 'l'), ['list'], 'a flag value is not a subcommand');
        check(offered('--datadir', '').length === 0, "bash falls back to file names for a flag's value");
    });
});
