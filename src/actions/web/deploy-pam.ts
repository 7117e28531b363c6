// What a controller needs for sign-in through PAM: the helper, its unit and the PAM service.

import {programText} from '../../assets.ts';
import type {ClusterConfig, ControllerConfig} from '../../engine/config/schema.ts';
import type {RootFile} from '../file-steps.ts';
import {render} from '../render.ts';
import {scriptsDirectory, settingsDirectory, systemdDirectory} from './paths.ts';

/** The helper calls libpam through ctypes, which is part of Python's standard library. */
export const pamPackages: readonly string[] = ['python3'];

export function offersPam(config: ClusterConfig, controller: ControllerConfig): boolean {
  return config.web.pam !== undefined && controller.services.web;
}

/** Each connection starts a new helper, so a change to these files needs no restart. */
export function pamFiles(): readonly RootFile[] {
  const program = `${scriptsDirectory}/pam-helper.py`;
  const unit = render('web/pam-helper.service', {program, settings: `${settingsDirectory}/web.json`});
  return [
    {path: program, content: [`${programText('web/pam-helper.py')}\n`]},
    {path: `${systemdDirectory}/hpcha-pam@.service`, content: unit},
    {path: '/etc/pam.d/hpcha', content: render('web/pam-service', {})},
  ].map((file) => ({...file, mode: '0644', marks: []}));
}
