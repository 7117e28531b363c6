// The web checks that plans may name: the services respond directly and through nginx, and nginx's configuration is
// valid.

import {concat} from '../../base/core/message.ts';
import {t} from '../../base/text/phrases.ts';
import {type CheckGroup, holds, no, unknown, yes} from '../check-group.ts';
import {webFrontArgv, webHealthArgv, webSiteArgv} from './commands.ts';
import {parseHealthReports, parseResponses} from './parse.ts';

const timeoutMs = 10_000;

export const webChecks = {
  /** Argument: `services`, each as `name:port`. Holds if all return HTTP 200 and report their own name. */
  'web-answers': async (context, args: {services: readonly string[]}, signal) => {
    const wanted = args.services.map((text) => {
      const [name = '', port = ''] = text.split(':');
      return {name, port: Number(port)};
    });
    const argv = webHealthArgv(wanted.map(({port}) => port));
    const {stdout} = await context.inspector(context.host).inspect(argv, {timeoutMs}, signal);
    const responses = parseResponses(stdout);
    const healthReports = parseHealthReports(stdout);
    const unresponsive = wanted.flatMap(({name, port}) => {
      const response = responses.get(`http://127.0.0.1:${port}/healthz`);
      if (response?.http === 200 && healthReports.has(name)) return [];
      return [concat`${name}: ${response?.http ?? response?.error ?? t('no response')}`];
    });
    return unresponsive.length === 0 ? yes(`${wanted.length} services respond`) : no(unresponsive.join('; '));
  },

  /**
   * Arguments: `address`, and `services` as `name:path`. Goes through nginx. Fails if a path reaches another service.
   */
  'web-site-answers': async (context, {address, services}: {address: string; services: readonly string[]}, signal) => {
    const wanted = services.map((text) => {
      const [name = '', path = ''] = text.split(':');
      return {name, url: `https://${address}${path}/healthz`};
    });
    const argv = webSiteArgv(wanted.map(({url}) => url));
    const {stdout} = await context.inspector(context.host).inspect(argv, {timeoutMs}, signal);
    const responses = parseResponses(stdout);
    const healthReports = parseHealthReports(stdout);
    const unresponsive = wanted.flatMap(({name, url}) => {
      const response = responses.get(url);
      if (response?.http !== 200) return [concat`${name}: ${response?.http ?? response?.error ?? t('no response')}`];
      return healthReports.has(name) ? [] : [`${name}: another service responds at its path`];
    });
    if (unresponsive.length > 0) return no(unresponsive.join('; '));
    const degraded = [...healthReports.values()]
      .filter(({status}) => status !== 'ok')
      .map(({service, status}) => `${service} ${status}`);
    return yes([`${wanted.length} services respond at ${address}`, ...degraded].join(', '));
  },

  'web-front-answers': async (context, _args: unknown, signal) => {
    const {stdout} = await context.inspector(context.host).inspect(webFrontArgv, {timeoutMs}, signal);
    const [response] = parseResponses(stdout).values();
    return holds(response?.http === 200, concat`nginx: ${response?.http ?? response?.error ?? t('no response')}`);
  },

  /** Holds if the program reports an unused one-time password for the user. */
  'web-password-pending': async (context, {program, user}: {program: string; user: string}, signal) => {
    const argv = [program, 'administrator', 'pending', user] as const;
    const {exitCode, stdout} = await context.inspector(context.host).inspect(argv, {timeoutMs: 30_000}, signal);
    const saw = stdout.trim().slice(-200);
    // Any other exit code is a failure of the program, and gives no information about the user.
    if (exitCode !== 0 && exitCode !== 1) return unknown(t('the query failed (exit code {code})', {code: exitCode}));
    return holds(exitCode === 0, saw);
  },

  'nginx-accepts': async (context, _args: unknown, signal) => {
    const output = await context.inspector(context.host).inspect(['nginx', '-t', '-q'], {timeoutMs}, signal);
    return holds(
      output.exitCode === 0,
      output.exitCode === 0 ? t('the nginx configuration test passed') : output.stderr.trim().slice(-600),
    );
  },
} satisfies CheckGroup;
