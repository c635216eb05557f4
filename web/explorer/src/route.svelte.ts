// The current route, parsed from the URL fragment after the #.
export type View = 'home' | 'block' | 'tx' | 'address' | 'abis' | 'organisations' | 'unknown';
export interface Route {
    view: View;
    value: string;
}

const WITH_VALUE: Record<string, RegExp> = {
    block: /^(\d{1,15}|0x[0-9a-f]{64})$/i,
    tx: /^0x[0-9a-f]{64}$/i,
    address: /^0x[0-9a-f]{40}$/i,
};

function parse(hash: string): Route {
    const [view = '', value = '', ...rest] = hash.replace(/^#?\/?/, '').split('/');
    if (view === '' && value === '') return { view: 'home', value };
    if ((view === 'abis' || view === 'organisations') && value === '') return { view, value };
    if (rest.length === 0 && WITH_VALUE[view]?.test(value)) return { view: view as View, value: value.toLowerCase() };
    return { view: 'unknown', value: hash };
}

class Here {
    route = $state.raw(parse(location.hash));
}

export const here = new Here();
addEventListener('hashchange', () => {
    here.route = parse(location.hash);
});

export const linkTo = (view: View, value: string | number) => `#/${view}/${value}`;
