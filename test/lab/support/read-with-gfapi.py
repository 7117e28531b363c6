"""Reads a file of a Gluster volume with a user-space client that claims to be root.

usage: SERVER VOLUME PATH
"""
import ctypes
import sys

server, volume, path = (word.encode() for word in sys.argv[1:])
api = ctypes.CDLL("libgfapi.so.0")
api.glfs_new.restype = api.glfs_open.restype = ctypes.c_void_p
client = ctypes.c_void_p(api.glfs_new(volume))
api.glfs_set_volfile_server(client, b"tcp", server, 24007)
api.glfs_set_logging(client, b"/dev/null", 0)
if api.glfs_init(client) != 0:
    sys.exit("refused")
api.glfs_setfsuid(0)
content = ctypes.create_string_buffer(64)
api.glfs_read(ctypes.c_void_p(api.glfs_open(client, path, 0)), content, 63, 0)
print(content.value.decode())
