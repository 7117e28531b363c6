// Apps are enabled as the manual says, on a deployed lab like that of `npm run lab`. A user then works in Firefox with
// jobs, files, JupyterLab 4 and Xfce.

import {existsSync, writeFileSync} from 'node:fs';
import {join, resolve} from 'node:path';
import {execa} from 'execa';
import {afterAll, afterEach, beforeAll, expect, it} from 'vitest';
import {sshArgv} from '../../src/lab/handle.ts';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';
import {signInOn} from '../lab/support/web-browser.ts';
import {firefoxPath, openFirefox, type SiteFirefox} from '../lab/support/web-firefox.ts';
import {administrator, person} from '../lab/support/web-people.ts';
import {offerPackages} from './support/offer-packages.ts';
import {
  editAndFollow,
  runArray,
  runNotebookCell,
  soon,
  type Tourist,
  uploadAndDownload,
  useXfceTerminal,
  viewImageAndPdf,
} from './support/portal-tour.ts';

const hasMicromamba = (await execa('micromamba', ['--version'], {reject: false})).exitCode === 0;
const xfcePackages = ['xfce4', 'xfce4-terminal'];
const origin = 'https://cluster.local';
const work = '/mnt/glusterfs/home/kim/work';

let site: OwnLab;
let firefox: SiteFirefox;
let kim: Tourist;

/** Debian 12 has no JupyterLab. */
async function installJupyterLab(): Promise<void> {
  const archive = resolve(import.meta.dirname, '../../.cache/jupyterlab.tar');
  await execa('sh', [join(import.meta.dirname, 'support/jupyterlab-archive.sh'), archive]);
  const [ssh = 'ssh', ...args] = sshArgv(site.lab.paths, 'root', `${site.net}.201`);
  await execa(ssh, [...args, 'tar -xC /opt && ln -sf /opt/jupyterlab/bin/jupyter-lab /usr/local/bin'], {
    inputFile: archive,
  });
}

async function installXfce(): Promise<void> {
  await offerPackages(site.lab, ['node001'], xfcePackages);
  const install = 'apt-get -qy -o DPkg::Lock::Timeout=60 --no-install-recommends install';
  await site.on('node001', `DEBIAN_FRONTEND=noninteractive ${install} ${xfcePackages.join(' ')}`);
}

async function enableApps(): Promise<void> {
  site.edit((file) => {
    file.setIn(['web', 'apps'], file.createNode({domain: 'hpc-apps.example.net'}));
    file.setIn(['nodes', 'compute_nodes', 0, 'node_type'], 'viz');
  });
  await site.run('setup');
  await site.run('rotate web-ca');
}

beforeAll(async () => {
  expect(firefoxPath(), 'firefox-esr could not be installed').toBeDefined();
  site = await ownLab('default-lab', '--controllers', '3', '--compute', '1');
  // A kept lab continues with the step that failed.
  const once = async (step: string, run: () => Promise<unknown>): Promise<void> => {
    const mark = join(site.lab.paths.dir, `${step}.done`);
    if (existsSync(mark)) return;
    await run();
    writeFileSync(mark, '');
  };
  site.edit((file) => file.set('users', [{name: 'kim', uid: 2001}]));
  await once('setup', () => site.run('setup'));
  await once('apps', enableApps);
  await once('xfce', installXfce);
  if (hasMicromamba) await once('jupyterlab', installJupyterLab);

  const asKim = (script: string) => site.on('node001', 'runuser -l kim -c "sh -e"', script);
  await site.on('server1', 'scancel -u kim');
  await asKim(`rm -rf ${work}; mkdir ${work}`);
  const vip = `${site.net}.100`;
  const {name, password} = await person(await administrator(site.config, vip), {
    name: 'kim',
    role: 'user',
    unix: 'kim',
  });
  firefox = await openFirefox(vip);
  firefox.page.context().setDefaultTimeout(soon.timeout);
  await signInOn(firefox.page, origin, name, password);
  kim = {page: firefox.page, origin, work, shell: (script) => asKim(`cd ${work}\n${script}\n`)};
}, 1_800_000);

afterEach(async ({task}) => {
  // For a picture, Playwright adds a style that the portal's policy reports as an error.
  if (task.result?.state !== 'fail') return;
  const name = task.name.replaceAll(/\W+/g, '-').slice(0, 20);
  await firefox.page.screenshot({path: join(site.lab.paths.dir, `${name}.png`)});
});

afterAll(async () => {
  await firefox?.close();
  await site?.end();
});

it('an array shows its failed task, and that task its output', () => runArray(kim));
it('an uploaded file comes back unchanged in the archive of its directory', () => uploadAndDownload(kim));
it('an edited file reaches the node, and a line from the node reaches the page', () => editAndFollow(kim));
it('an image and a PDF file are displayed', () => viewImageAndPdf(kim));
it.runIf(hasMicromamba)('JupyterLab 4 runs a cell (needs micromamba)', () => runNotebookCell(kim));
it('Xfce opens a terminal from its panel, which accepts Hangul', () => useXfceTerminal(kim));
it('no script of the portal has thrown an error', () => expect(firefox.errors).toEqual([]));
