// The types of the disk module that the log's code uses without their namespace.
#pragma once

#include <common/disk/disk.hpp>

namespace otento::storage {

using disk::Disk;
using disk::DiskError;
using disk::DiskResult;
using disk::File;
using disk::OpenMode;

}  // namespace otento::storage
