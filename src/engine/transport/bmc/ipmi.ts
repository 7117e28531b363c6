// Controls a BMC over IPMI 2.0, with ipmitool.

import {identityOf} from '../../../base/core/machine-identity.ts';
import type {BmcSettings} from '../../config/power.ts';
import type {Bmc} from './bmc.ts';
import {type ClientResult, runClient} from './run-client.ts';

export function ipmi({host, address, port = 623, user = '', password, cipher_suite}: BmcSettings): Bmc {
  const run = (words: readonly string[], signal: AbortSignal): Promise<ClientResult> => {
    const session = ['-I', 'lanplus', '-H', address, '-p', String(port), '-U', user, '-E', '-L', 'OPERATOR'];
    const cipher = cipher_suite === undefined ? [] : ['-C', String(cipher_suite)];
    // The default is four tries with growing pauses, which take 20 s on a BMC that is down.
    const retries = ['-N', '1', '-R', '2'];
    const secret = password?.reveal() ?? '';
    return runClient(
      {
        host,
        argv: ['ipmitool', ...session, ...cipher, ...retries, ...words],
        package: 'ipmitool',
        // ipmitool prefers the first variable, which the operator's shell may have set for another BMC.
        env: {IPMITOOL_PASSWORD: secret, IPMI_PASSWORD: secret},
      },
      signal,
    );
  };
  const power = async (verb: string, signal: AbortSignal): Promise<ClientResult> => {
    const result = await run(['chassis', 'power', verb], signal);
    if (result.exitCode !== 0) throw result.failure();
    return result;
  };
  return {
    async state(signal) {
      const {stdout, failure} = await power('status', signal);
      const state = /^Chassis Power is (on|off)$/m.exec(stdout)?.[1];
      if (state === 'on' || state === 'off') return state;
      throw failure();
    },
    async identity(signal) {
      // Both commands are optional in IPMI, so a BMC that rejects them has no identity.
      const outputs = [await run(['mc', 'guid'], signal), await run(['fru', 'print', '0'], signal)];
      const lines = outputs.flatMap(({stdout}) => stdout.split('\n'));
      return identityOf(lines.map((line) => /^ *(?:System GUID|(?:Product|Board) Serial) *:(.*)/.exec(line)?.[1]));
    },
    async set(state, signal) {
      await power(state, signal);
    },
  };
}
