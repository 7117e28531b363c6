// The cell of a service that is disabled on a controller shows that.

import {expect, it} from 'vitest';
import {services} from '../../src/base/core/service.ts';
import {judge} from '../../src/engine/monitor/judge.ts';
import {initialSnapshot} from '../../src/engine/monitor/poll-tasks.ts';
import {configOf} from '../actions/support/cluster.ts';

it.each(services.filter((id) => id !== 'host'))('%s', (id) => {
  const all = configOf(3);
  const controllers = all.nodes.controllers.map((each, index) => ({
    ...each,
    services: {...each.services, [id]: index === 0},
  }));
  const config = {...all, nodes: {...all.nodes, controllers}};
  const judged = judge({snapshot: initialSnapshot({config, now: () => 0}), config, history: []});
  expect(judged.services[id].controllers[controllers[2]?.hostname ?? '']?.word.en).toBe('off');
});
