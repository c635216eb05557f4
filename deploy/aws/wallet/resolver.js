// The AppSync resolver for every field of schema.graphql. It forwards each field to the wallet's HTTP API.
// It runs in APPSYNC_JS, which supports only a subset of JavaScript.
import { util } from '@aws-appsync/utils';

const ROUTES = {
    start: 'GET /api/start',
    me: 'GET /api/me',
    status: 'GET /api/status',
    users: 'GET /api/users',
    feed: 'GET /api/feed',
    history: 'GET /api/history',
    payment: 'GET /api/payment',
    chatCode: 'GET /api/chat/code',
    chatLinks: 'GET /api/chat/links',
    audit: 'GET /api/audit',
    auditEvents: 'GET /api/audit/events',
    rejections: 'GET /api/audit/rejections',
    allUsers: 'GET /api/admin/users',
    proposals: 'GET /api/admin/proposals',
    limitUsage: 'GET /api/admin/usage',
    duplicates: 'GET /api/admin/duplicates',
    userChanges: 'GET /api/admin/user-changes',
    payrolls: 'GET /api/admin/payrolls',
    payroll: 'GET /api/admin/payrolls/batch',
    pay: 'POST /api/payments',
    giveBonus: 'POST /api/bonuses',
    unlinkChat: 'POST /api/chat/unlink',
    changeUser: 'POST /api/admin/user',
    mergeUsers: 'POST /api/admin/merge',
    approveUserChange: 'POST /api/admin/user-changes/approve',
    withdrawUserChange: 'POST /api/admin/user-changes/withdraw',
    mint: 'POST /api/admin/mint',
    burn: 'POST /api/admin/burn',
    grantAllowances: 'POST /api/admin/allowances',
    beginPeriod: 'POST /api/admin/period',
    pause: 'POST /api/admin/pause',
    resume: 'POST /api/admin/resume',
    setLimit: 'POST /api/admin/limit',
    approve: 'POST /api/admin/approve',
    withdraw: 'POST /api/admin/withdraw',
    importPeople: 'POST /api/admin/import',
    payWages: 'POST /api/admin/payroll',
    uploadPayroll: 'POST /api/admin/payrolls/upload',
    confirmPayroll: 'POST /api/admin/payrolls/confirm',
    // Deprecated aliases.
    people: 'GET /api/people',
    deeds: 'GET /api/audit/deeds',
    refusals: 'GET /api/audit/refusals',
    everybody: 'GET /api/admin/people',
    changePerson: 'POST /api/admin/person',
    agree: 'POST /api/admin/agree',
};

export function request(ctx) {
    const [method, resourcePath] = ROUTES[ctx.info.fieldName].split(' ');
    const token = ctx.request.headers.authorization;
    const headers = { Authorization: token.startsWith('Bearer ') ? token : `Bearer ${token}` };
    const fields = {};
    for (const name of Object.keys(ctx.args)) {
        if (name === 'once') headers['Idempotency-Key'] = ctx.args.once;
        else if (ctx.args[name] !== null) fields[name] = ctx.args[name];
    }
    if (method === 'GET') return { method, resourcePath, params: { headers, query: fields } };
    headers['Content-Type'] = 'application/json';
    return { method, resourcePath, params: { headers, body: JSON.stringify(fields) } };
}

export function response(ctx) {
    if (ctx.error) util.error(ctx.error.message, ctx.error.type);
    const body = JSON.parse(ctx.result.body);
    if (ctx.result.statusCode >= 400) util.error(body.error, 'Refused', null, { code: body.code });
    // These fields return a user, so they cannot return a proposal.
    if (body.state === 'proposed' && ['changeUser', 'changePerson'].includes(ctx.info.fieldName)) {
        util.error('a second administrator must approve this change', 'Proposed', null, { id: body.id });
    }
    return body;
}
