// Apps that serve web pages are offered only if no origin is reused, or if the site has accepted that it is.

import {expect, it} from 'vitest';
import {withheldAppFindings} from '../../../src/base/core/web/app-isolation.ts';
import {appsSchema} from '../../../src/engine/config/app-schema.ts';
import {readCatalogue} from '../../../src/portal/apps/catalogue.ts';
import type {AppUser} from '../../../src/portal/apps/requests.ts';

const own = {report: {title: 'Report', serve: 'http', script: 'true'}};

it.each([
  [{}, ['jupyter', 'report']],
  [{accept_port_reuse: false, built_in: ['shell']}, ['report']],
  [{domain: 'apps.example.net'}, []],
  [{accept_port_reuse: true}, []],
])('with %j, the apps %j cannot be started, and users and administrators are told', async (settings, withheld) => {
  const apps = appsSchema.parse({own, ...settings});
  const user = {apps, role: 'admin', account: {uid: 2001}, settings: {files: {mount: '/nonexistent'}}};
  const {offers, broken} = await readCatalogue(user as unknown as AppUser);

  expect(offers.map(({id}) => id)).toEqual([...apps.built_in, 'report'].filter((id) => !withheld.includes(id)));
  expect(broken.map(({file}) => file)).toEqual(withheld);
  expect(withheldAppFindings(apps).map(({code, params}) => [code, params])).toEqual(
    withheld.length === 0 ? [] : [['AppsNeedDomain', {apps: withheld.join(', ')}]],
  );
});
