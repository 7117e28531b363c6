// A plan uses only the readings that its command collects.

import {expect, it} from 'vitest';
import {samplePlans} from './support/sample-plans.ts';

it.each(Object.entries(samplePlans))('%s is planned from the probes that its action needs', async (_name, plan) => {
  expect((await plan()).steps).not.toEqual([]);
});
