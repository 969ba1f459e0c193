// An OpenID Connect provider by npm's oidc-provider. Any name signs in; one that begins with "clerk" is in the group box-office.
//   node oidc_provider.mjs MODULES-FOLDER PORT SECRET REDIRECT-URI...
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { pathToFileURL } from 'node:url';

const [folder, port, secret, ...uris] = process.argv.slice(2);
const { Provider } = await import(pathToFileURL(`${folder}/node_modules/oidc-provider/lib/index.js`));
const key = generateKeyPairSync('rsa', { modulusLength: 2048, privateKeyEncoding: { format: 'jwk' } }).privateKey;

const provider = new Provider(`http://localhost:${port}`, {
  clients: [{ client_id: 'sluice', client_secret: secret, redirect_uris: uris }],
  jwks: { keys: [{ ...key, kid: randomUUID() }] },
  cookies: { keys: [randomUUID()] },
  pkce: { required: () => true },
  claims: { openid: ['sub'], profile: ['name', 'groups'], email: ['email', 'email_verified'] },
  features: {
    devInteractions: { enabled: false },
    rpInitiatedLogout: {
      logoutSource: (context, form) => (context.body = `${form}<button form="op.logoutForm" name="logout" value="yes">Leave</button>`),
      postLogoutSuccessSource: (context) => (context.body = '<p id="left">Signed out at the provider</p>'),
    },
  },
  findAccount: (_, sub) => ({
    accountId: sub,
    claims: () => ({ sub, name: `${sub} Lee`, email: `${sub}@example.edu`, email_verified: true, groups: [sub.startsWith('clerk') ? 'box-office' : 'students'] }),
  }),
});

async function interact(request, response) {
  const { prompt, params, session } = await provider.interactionDetails(request, response);
  if (prompt.name === 'consent') {
    const grant = new provider.Grant({ accountId: session.accountId, clientId: params.client_id });
    grant.addOIDCScope(params.scope);
    return provider.interactionFinished(request, response, { consent: { grantId: await grant.save() } });
  }
  if (request.method === 'GET') return response.setHeader('Content-Type', 'text/html').end('<form method="post"><input name="username"><input name="password"><button>Sign in</button></form>');
  const accountId = new URLSearchParams(await text(request)).get('username');
  return provider.interactionFinished(request, response, accountId ? { login: { accountId } } : { error: 'access_denied' });
}

const protocol = provider.callback();
createServer((request, response) => (request.url.startsWith('/interaction/') ? interact : protocol)(request, response)).listen(port, '127.0.0.1');
