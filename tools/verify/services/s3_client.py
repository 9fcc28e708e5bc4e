"""Usage: s3_client.py URL ping | write | read COUNT

`write` creates a bucket for the first line on stdin, and an object for each further line. It acknowledges each with a line.
"""

import os
import sys
import urllib.request
from typing import Any

import boto3  # type: ignore[import-not-found]


def connect(url: str) -> Any:
    os.environ["AWS_EC2_METADATA_DISABLED"] = "true"
    return boto3.client("s3", endpoint_url=url, region_name="eu", aws_access_key_id="user", aws_secret_access_key="user")


def content(number: int) -> bytes:
    return b"%08d" % number * 2000


def write(client: Any) -> None:
    input()
    client.create_bucket(Bucket="things")
    print(flush=True)
    for number, _ in enumerate(sys.stdin):
        client.put_object(Bucket="things", Key=str(number), Body=content(number))
        print(flush=True)


def read(client: Any, count: int) -> None:
    if client.list_objects_v2(Bucket="things")["KeyCount"] != count:
        sys.exit(f"the bucket does not list {count} objects")
    for number in range(count):
        if client.get_object(Bucket="things", Key=str(number))["Body"].read() != content(number):
            sys.exit(f"object {number} has other data than was written")


def main(url: str, action: str, count: str = "0") -> None:
    if action == "ping":
        urllib.request.urlopen(url, timeout=10)
    elif action == "write":
        write(connect(url))
    else:
        read(connect(url), int(count))
    print("done")


main(*sys.argv[1:])
