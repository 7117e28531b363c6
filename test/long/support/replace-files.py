"""Replaces or reads files on the volume until it is stopped. Prints each write that was acknowledged.

usage: replace-files.py slurm|rename|read DIRECTORY [NAME]
"""

import os
import sys
import time


def write_synced(path, text):
    descriptor = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600)
    try:
        os.write(descriptor, text.encode())
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


def sync_directory(path):
    descriptor = os.open(path, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


def unless_missing(operation, *paths):
    try:
        operation(*paths)
    except FileNotFoundError:
        pass


def replace_as_slurm(path):
    unless_missing(os.unlink, path + '.old')
    unless_missing(os.link, path, path + '.old')
    unless_missing(os.unlink, path)
    os.link(path + '.new', path)
    os.unlink(path + '.new')


def read_all(directory):
    for name in os.listdir(directory):
        with open(os.path.join(directory, name), 'rb') as file:
            file.read()


mode, directory = sys.argv[1:3]
serial = 0
while True:
    serial += 1
    try:
        if mode == 'read':
            read_all(directory)
        else:
            path = os.path.join(directory, sys.argv[3])
            write_synced(path + '.new', f'{serial}\n')
            if mode == 'slurm':
                replace_as_slurm(path)
            else:
                os.rename(path + '.new', path)
            sync_directory(directory)
            print(serial, flush=True)
    except OSError as error:
        print(error, file=sys.stderr, flush=True)
    time.sleep(0.2)
