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
    company: 'GET /api/company',
    profile: 'GET /api/profile',
    departments: 'GET /api/departments',
    userDetails: 'GET /api/admin/user',
    scim: 'GET /api/admin/scim',
    posts: 'GET /api/posts',
    post: 'GET /api/post',
    recognition: 'GET /api/recognition',
    reports: 'GET /api/admin/reports',
    overview: 'GET /api/admin/overview',
    userHistory: 'GET /api/admin/history',
    allowance: 'GET /api/allowance',
    allowanceSchedule: 'GET /api/admin/allowance-schedule',
    allowanceOverrides: 'GET /api/admin/allowance-overrides',
    allowancePreview: 'GET /api/admin/allowance-preview',
    reversal: 'GET /api/admin/reversal',
    rewards: 'GET /api/rewards',
    redemptions: 'GET /api/redemptions',
    paymentRequests: 'GET /api/requests',
    paymentRequest: 'GET /api/request',
    allRewards: 'GET /api/admin/rewards',
    allRedemptions: 'GET /api/admin/redemptions',
    notifications: 'GET /api/notifications',
    notificationSettings: 'GET /api/notification-settings',
    integrations: 'GET /api/admin/integrations',
    slackManifest: 'GET /api/admin/slack-manifest',
    webhooks: 'GET /api/admin/webhooks',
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
    changeCompany: 'POST /api/admin/company',
    changeProfile: 'POST /api/profile',
    createScimToken: 'POST /api/admin/scim/token',
    disableScim: 'POST /api/admin/scim/disable',
    createPost: 'POST /api/posts',
    react: 'POST /api/posts/react',
    unreact: 'POST /api/posts/unreact',
    reportPost: 'POST /api/posts/report',
    hidePost: 'POST /api/admin/posts/hide',
    dismissReports: 'POST /api/admin/reports/dismiss',
    setAllowanceSchedule: 'POST /api/admin/allowance-schedule',
    setAllowanceOverride: 'POST /api/admin/allowance-overrides',
    reverse: 'POST /api/admin/reversals',
    redeem: 'POST /api/redemptions',
    requestPayment: 'POST /api/requests',
    payRequest: 'POST /api/requests/pay',
    cancelRequest: 'POST /api/requests/cancel',
    saveReward: 'POST /api/admin/rewards',
    fulfillRedemption: 'POST /api/admin/redemptions/fulfill',
    refundRedemption: 'POST /api/admin/redemptions/refund',
    markNotificationsRead: 'POST /api/notifications/read',
    changeNotificationSettings: 'POST /api/notification-settings',
    changeIntegrations: 'POST /api/admin/integrations',
    sendTestEmail: 'POST /api/admin/integrations/test-email',
    createWebhook: 'POST /api/admin/webhooks',
    deleteWebhook: 'POST /api/admin/webhooks/delete',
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
    if (ctx.request.headers['otento-language']) headers['Otento-Language'] = ctx.request.headers['otento-language'];
    // Without the field, an allowance goes to every user, so a null must not pass as that.
    if (ctx.args.people === null) util.error("the field 'people' must be an array", 'Refused', null, { code: 'INVALID_REQUEST' });
    const fields = {};
    for (const name of Object.keys(ctx.args).filter((one) => ctx.args[one] !== null)) {
        if (name === 'once') headers['Idempotency-Key'] = ctx.args.once;
        else fields[name] = method === 'GET' ? `${ctx.args[name]}` : ctx.args[name];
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
