// Lists a lab's resources on the local host: namespaces, interfaces, mounts, loop devices, cgroups and processes.

import {readdirSync, readFileSync} from 'node:fs';
import {execa} from 'execa';

async function lines(file: string, ...args: readonly string[]): Promise<readonly string[]> {
  const {stdout} = await execa(file, args);
  return stdout.split('\n').filter((line) => line !== '');
}

/** The cgroups of a lab in every hierarchy. `id` is its number and name. */
async function groupsOf(id: string): Promise<readonly string[]> {
  return lines('find', '/sys/fs/cgroup', '-type', 'd', '-path', `*/hpcha-lab/${id}*`);
}

function processesWith(word: string): readonly string[] {
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .flatMap((pid) => {
      try {
        const argv = readFileSync(`/proc/${pid}/cmdline`, 'utf8').replaceAll('\0', ' ');
        return argv.includes(word) ? [`process ${pid}: ${argv}`] : [];
      } catch (error) {
        // It was removed after it was listed.
        if (error instanceof Error && 'code' in error && (error.code === 'ENOENT' || error.code === 'ESRCH')) return [];
        throw error;
      }
    });
}

/**
 * Lists the resources of the lab with this number and directory, and ignores other labs. It queries the kernel, because
 * the lab's own records are under test.
 */
export async function remainsOf(index: number, name: string, labDir: string): Promise<readonly string[]> {
  const mine = new RegExp(`(^|[^a-z0-9])hl${index}([^0-9]|$)`);
  const [namespaces, links, loops, groups] = await Promise.all([
    lines('ip', 'netns', 'list'),
    lines('ip', '-oneline', 'link', 'show'),
    lines('losetup', '--list', '--noheadings', '--output', 'NAME,BACK-FILE'),
    groupsOf(`${index}-${name}`),
  ]);
  const mounts = readFileSync('/proc/self/mountinfo', 'utf8').split('\n');
  return [
    ...namespaces.filter((line) => mine.test(line)).map((line) => `namespace ${line}`),
    ...links.filter((line) => mine.test(line)).map((line) => `link ${line}`),
    ...loops.filter((line) => line.includes(`${labDir}/`)).map((line) => `loop ${line}`),
    ...mounts.filter((line) => line.includes(labDir) || line.includes(`hl${index}-`)).map((line) => `mount ${line}`),
    ...groups.map((group) => `group ${group}`),
    ...processesWith(`--directory=${labDir}/`),
    ...(await lines('find', '/run/systemd/nspawn', '-name', `hl${index}-*`).catch(() => [])),
  ];
}
