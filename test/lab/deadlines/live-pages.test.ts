// Open portal pages stay live while the controller with all active roles loses power and returns.

import {expect, it, onTestFinished} from 'vitest';
import {gatherActiveRoles} from '../support/active-roles.ts';
import {untilGreen} from '../support/cli.ts';
import {deployedLab} from '../support/deployed-lab.ts';
import {watchLivePage} from '../support/live-page.ts';
import {openSite, signInOn} from '../support/web-browser.ts';
import {administrator, type Person, person} from '../support/web-people.ts';

it('pages in English and Korean show the loss and the recovery after at most five reconnections', async () => {
  const {lab, config, status} = await deployedLab();
  const victim = await gatherActiveRoles(config);
  const site = await openSite(status.vip.address);
  onTestFinished(() => site.close());
  const admin = await administrator(config, status.vip.address);
  const user = await person(admin, {name: 'onlooker', role: 'user', unix: null});

  async function openEventsPage({name, password}: Person, language: 'en' | 'ko') {
    const {page} = await site.page({language});
    page.setDefaultTimeout(60_000);
    const watched = watchLivePage(page, language);
    await signInOn(page, `${site.origin}/monitoring/events`, name, password);
    await watched.showsOk();
    return watched;
  }
  const pages = await Promise.all([openEventsPage(user, 'en'), openEventsPage(admin, 'ko')]);

  await lab.poweroff(victim);
  try {
    for (const each of pages) await each.showsLossOf(victim);
  } finally {
    await lab.poweron(victim);
  }
  expect((await untilGreen(config, 180_000)).controllers[victim]?.reach).toBe('seen');
  for (const each of pages) {
    await each.showsRecovery();
    each.expectStayedLive(5);
  }
});
