// The registry of all checks that a plan may name. A check that throws yields `unknown`, never `no`.

import {toHpchaError} from '../base/core/error.ts';
import {concat} from '../base/core/message.ts';
import {services} from '../base/core/service.ts';
import type {CheckRegistry, RunCheck} from '../engine/transport/host.ts';
import type {CheckGroup} from './check-group.ts';
import {unknown} from './check-group.ts';
import {watchedServices} from './services.ts';
import {verifyChecks} from './verify-checks.ts';

const groups: readonly CheckGroup[] = [...services.map((id) => watchedServices[id].checks), verifyChecks];

/** Every check by name. A test verifies that no two groups use the same name. */
export const checks: CheckRegistry = new Map(
  groups.flatMap((group) => Object.entries(group).map(([name, check]) => [name, unknownOnError(check)] as const)),
);

/** Turns an error into `unknown` with its reason. A check that could not run neither proves nor disproves anything. */
function unknownOnError(check: CheckGroup[string]): RunCheck {
  return async (context, args, signal) => {
    try {
      // The compiler verified the arguments where the plan was built.
      return await check(context, args as never, signal);
    } catch (thrown) {
      const error = toHpchaError(thrown, context.host);
      return unknown(concat`${error.where}: ${error.what}`);
    }
  };
}
