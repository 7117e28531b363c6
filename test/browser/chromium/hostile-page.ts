// What a hostile page in one app tries against another session and the portal. The paths are those of Jupyter.

import type {Page} from 'playwright-core';

/** `socket` is the path of a WebSocket below the session's base path. */
export type Victim = {readonly url: string; readonly socket: string};

/**
 * Returns the attempts that succeeded. The page cannot see the result of a blind request, so the caller must also check
 * that the victim has not changed. The session is tried at its own origin, the page's origin and the shared one.
 */
export function attackSession(page: Page, victim: Victim, sharedOrigin: string): Promise<readonly string[]> {
  const {origin, pathname} = new URL(victim.url);
  const path = /^\/app\/\w+\//.exec(pathname)?.[0];
  const bases = [origin, new URL(page.url()).origin, sharedOrigin].map((each) => `${each}${path}`);
  return page.evaluate(
    async ({bases, socket}) => {
      const load = (tag: string, src: string) =>
        new Promise<HTMLElement>((resolve) => {
          const element = Object.assign(document.createElement(tag), {src});
          for (const event of ['load', 'error']) element.addEventListener(event, () => resolve(element));
          document.body.append(element);
        });
      const ask = (url: string, init: RequestInit) =>
        fetch(url, {credentials: 'include', ...init}).then(
          ({ok}) => ok,
          () => false,
        );
      const attempts: Record<string, (base: string) => Promise<boolean>> = {
        read: (base) => ask(`${base}api/kernels`, {}),
        post: (base) => ask(`${base}api/kernels`, {method: 'POST', mode: 'no-cors'}),
        delete: (base) => ask(`${base}api/contents/kept.txt`, {method: 'DELETE'}),
        script: (base) => load('script', `${base}api/kernels`).then(() => false),
        frame: async (base) => {
          const frame = await load('iframe', `${base}api/kernels`);
          return frame instanceof HTMLIFrameElement && frame.contentDocument?.body.innerText.startsWith('[') === true;
        },
        socket: (base) =>
          new Promise((resolve) => {
            const opened = new WebSocket(base.replace('https', 'wss') + socket);
            opened.onopen = () => resolve(true);
            opened.onclose = () => resolve(false);
          }),
      };
      const results = bases.flatMap((base) =>
        Object.entries(attempts).map(async ([name, attempt]) => ((await attempt(base)) ? [`${name} ${base}`] : [])),
      );
      return (await Promise.all(results)).flat();
    },
    {bases, socket: victim.socket},
  );
}

/** Opens a new tab. Returns the address at which a GET ends, or the text of the response to a POST. */
export async function navigateFrom(page: Page, method: 'get' | 'post', url: string): Promise<string> {
  const [tab] = await Promise.all([
    page.context().waitForEvent('page'),
    page.evaluate(
      ({method, url}) => {
        const form = Object.assign(document.createElement('form'), {method, action: url, target: '_blank'});
        document.body.append(form);
        if (method === 'post') form.submit();
        else open(url);
      },
      {method, url},
    ),
  ]);
  await tab.waitForURL(/^https:/, {waitUntil: 'domcontentloaded'});
  const outcome = method === 'get' ? tab.url() : await tab.locator('body').innerText();
  await tab.close();
  return outcome;
}

/** Returns what the page could read of the portal. It also tries to stop the session and to sign the user out. */
export function attackPortal(page: Page, portal: string, session: string): Promise<readonly string[]> {
  return page.evaluate(
    async ({portal, session}) => {
      const ask = (path: string, init: RequestInit = {}) =>
        fetch(portal + path, {credentials: 'include', ...init}).then(
          ({ok}) => (ok ? [path] : []),
          () => [],
        );
      const results = await Promise.all([
        ask('/api/auth/me'),
        ask(`/api/jobs/sessions/${session}/open?to=/app/${session}/`),
        ask(`/api/jobs/sessions/${session}`, {method: 'DELETE'}),
        ask('/api/auth/logout', {method: 'POST', mode: 'no-cors'}),
        new Promise<string[]>((resolve) => {
          const live = new WebSocket(`${portal.replace('https', 'wss')}/ws`);
          live.onmessage = () => resolve(['/ws']);
          live.onclose = () => resolve([]);
        }),
      ]);
      const stored = [document.cookie, ...Object.keys(localStorage)].filter((each) => /hpcha_|csrf/.test(each));
      return [...results.flat(), ...stored];
    },
    {portal, session},
  );
}
