"""Gives an entry on a brick a new GFID, as if the brick had missed a replacement of which Gluster has no record.

usage: change-gfid.py BRICK PATH
"""

import os
import sys
import uuid


def handle_of(gfid):
    return f'{gfid.hex[:2]}/{gfid.hex[2:4]}/{gfid}'


brick, relative_path = sys.argv[1:]
path = os.path.join(brick, relative_path)
gfid = uuid.uuid4()
os.setxattr(path, 'trusted.gfid', gfid.bytes)
handle = os.path.join(brick, '.glusterfs', handle_of(gfid))
os.makedirs(os.path.dirname(handle), exist_ok=True)
if os.path.isdir(path):
    parent = uuid.UUID(bytes=os.getxattr(os.path.dirname(path), 'trusted.gfid'))
    os.symlink(f'../../{handle_of(parent)}/{os.path.basename(path)}', handle)
else:
    os.link(path, handle)
