// A Redfish service on loopback with one computer system. test/long/power.test.ts checks it with redfishtool.

import {mkdtempSync, readFileSync, rmSync} from 'node:fs';
import {createServer} from 'node:https';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {text} from 'node:stream/consumers';
import {execa} from 'execa';

export type Switch = {isOn(): Promise<boolean> | boolean; set(on: boolean): unknown};

const system = '/redfish/v1/Systems/1';
const reset = `${system}/Actions/ComputerSystem.Reset`;

/** `overrides` replaces the response for a path with `[status, body, headers]`. */
export async function redfishMock(power: Switch, password: string) {
  const directory = mkdtempSync(join(tmpdir(), 'hpcha-redfish-'));
  const [key, caFile] = [join(directory, 'key.pem'), join(directory, 'cert.pem')];
  await execa`openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=bmc -addext subjectAltName=IP:127.0.0.1 -keyout ${key} -out ${caFile}`;
  const overrides = new Map<string, readonly [number, unknown, object?]>();
  const documents = async () => ({
    '/redfish': {v1: '/redfish/v1/'},
    '/redfish/v1': {
      '@odata.id': '/redfish/v1/',
      RedfishVersion: '1.6.0',
      Systems: {'@odata.id': '/redfish/v1/Systems'},
    },
    '/redfish/v1/Systems': {'Members@odata.count': 1, Members: [{'@odata.id': system}]},
    [system]: {
      '@odata.id': system,
      Id: '1',
      PowerState: (await power.isOn()) ? 'On' : 'Off',
      Actions: {'#ComputerSystem.Reset': {target: reset, 'ResetType@Redfish.AllowableValues': ['On', 'ForceOff']}},
    },
  });
  const server = createServer({key: readFileSync(key), cert: readFileSync(caFile)}, async (request, response) => {
    const send = (status: number, body?: unknown, headers = {}) =>
      response
        .writeHead(status, {'content-type': 'application/json', ...headers})
        .end(typeof body === 'string' ? body : JSON.stringify(body));
    const path = request.url.replace(/\/$/, '');
    const isPublic = ['/redfish', '/redfish/v1'].includes(path);
    if (!isPublic && request.headers.authorization !== `Basic ${Buffer.from(`admin:${password}`).toString('base64')}`)
      return send(401, {});
    if (overrides.has(request.url)) return send(...overrides.get(request.url));
    if (request.method === 'POST' && path === reset) {
      const {ResetType} = JSON.parse(await text(request));
      if (!['On', 'ForceOff'].includes(ResetType)) return send(400, {});
      power.set(ResetType === 'On');
      return send(204);
    }
    const document = (await documents())[path];
    return document === undefined ? send(404, {}) : send(200, document);
  });
  await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve));
  const {port} = server.address();
  return {
    overrides,
    port,
    entry: {protocol: 'redfish', address: '127.0.0.1', port, user: 'admin', password, ca_file: caFile},
    close() {
      server.closeAllConnections();
      server.close();
      rmSync(directory, {recursive: true, force: true});
    },
  };
}
